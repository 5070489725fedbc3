import type { HealthReport } from '@shared/contract/doctor';
import { bypassesRanges } from '@shared/etcd/known-bugs';
import { expect, it } from 'vitest';
import { troublesIn } from '../../support/doctor';
import { freePorts } from '../../support/ports';
import { shellUser } from '../../support/shell-user';

it('a fresh local cluster passes, and one with a hung node exits with 1', async () => {
  const { quorate, json } = await shellUser();
  const lacksFix = bypassesRanges((await json('up')).version);
  const fresh = await quorate('doctor', '--json', '--strict');
  expect(troublesIn(JSON.parse(fresh.stdout) as HealthReport)).toEqual(
    lacksFix ? { support: 'warning' } : {},
  );
  expect(fresh.code).toBe(lacksFix ? 1 : 0);

  await quorate('pause', 'n2');
  const { code, stdout } = await quorate('doctor');
  expect(stdout).toContain('Warning: Members answer\n  n2 is paused.\n');
  expect(code).toBe(1);
});

it('a cluster that does not answer is a critical finding', { tags: ['long'] }, async () => {
  const { quorate } = await shellUser();
  const [port = 0] = await freePorts(1);
  const { code, stdout } = await quorate('doctor', `--endpoints=127.0.0.1:${port}`, '--markdown');
  expect(stdout).toContain('## Critical: Members answer\n\n- No member answers.\n');
  expect(code).toBe(1);
});
