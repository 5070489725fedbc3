import { expect, it } from 'vitest';
import { startFlags } from './start-flags';

const own = { ID: 4n, name: 'new', peerUrls: ['http://d:2380', 'http://e:2380'] };
const member = (ID: bigint, name: string) => ({ ID, name, peerUrls: [`http://h${ID}:2380`] });

it('members that share a name, or have none, go by their IDs', () => {
  const members = [member(10n, 'default'), member(11n, 'default'), member(12n, ''), { ...own, name: '' }];
  expect(startFlags(own, members)).toEqual([
    '--name=new',
    '--initial-cluster=a=http://h10:2380,b=http://h11:2380,c=http://h12:2380,new=http://d:2380,new=http://e:2380',
    '--initial-advertise-peer-urls=http://d:2380,http://e:2380',
    '--initial-cluster-state=existing',
  ]);
});

it('a name from the cluster does not run as a command when the flags are pasted', () => {
  expect(startFlags(own, [member(1n, '$(id)')])[1]).toMatch(/^'--initial-cluster=\$\(id\)=.*'$/);
});
