import { expect, it } from 'vitest';
import { LiveValue } from '../base/live';
import type { ConnectionShell } from '../connections/remote-shell';
import { guardedShell } from './guarded-shell';

const env = { ETCDCTL_ENDPOINTS: 'https://a:1', ETCDCTL_KEY: '/key.pem', ETCDCTL_PASSWORD: 'pw' };
const shell: ConnectionShell = { env, etcdctl: '/bin/etcdctl', notes: [], prompt: { name: 'a', colour: 0 } };

const withoutWrapper = [
  ['on Windows', shell, 'win32'],
  ['without an etcdctl', { ...shell, etcdctl: null }, 'linux'],
] as const;

it.each(withoutWrapper)(
  '%s, a locked terminal gets no credentials and no endpoints',
  (_name, given, platform) => {
    const guarded = guardedShell(given, new LiveValue(true), platform);
    expect(guarded.env).toEqual({ ETCDCTL_ENDPOINTS: 'unix:///connection-is-locked' });
    expect(guarded.notes).toEqual([{ kind: 'withheld' }]);
  },
);

it.each(withoutWrapper)(
  '%s, a terminal that began unlocked says that it can still write',
  (_name, given, platform) => {
    const isLocked = new LiveValue(false);
    const guarded = guardedShell(given, isLocked, platform);
    expect([guarded.env, guarded.liveNotes?.value]).toEqual([env, []]);
    isLocked.value = true;
    expect(guarded.liveNotes?.value).toEqual([{ kind: 'unguarded' }]);
  },
);
