import { expect, it } from 'vitest';
import { withFullPaths } from './paths';

it('takes ~ for the home folder where it begins a path, and drops the quotes around a path', () => {
  const tls = {
    ca: "'~/ca.pem'",
    certificate: '/a/~/me.pem',
    key: `"/a/ann's key.pem" `,
    serverName: '~/x',
    skipVerify: false,
  };
  const draft = {
    name: 'x',
    colour: 'red',
    endpoints: [],
    user: null,
    password: null,
    roundTripMs: 1,
  } as const;
  expect(withFullPaths({ ...draft, endpoints: [], tls }, '/home/me').tls).toEqual({
    ...tls,
    ca: '/home/me/ca.pem',
    key: "/a/ann's key.pem",
  });
});
