import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { reasonOf } from './trouble';

/** What etcd logged when the trouble was provoked, in files named VERSION/TROUBLE.CASE.log. */
const samples = join(__dirname, 'samples');
const files = readdirSync(samples).flatMap((version) =>
  readdirSync(join(samples, version)).map((name) => join(version, name)),
);

describe('the reason why a process ended', () => {
  it('is not what a web page has put into a line that was cut', () => {
    const line =
      '{"level":"warn","ts":"2026-11-23T17:16:57.629696Z","msg":"not excluded","checks":"failed to find local ID';
    expect(reasonOf([line])).toEqual({ trouble: 'other', detail: 'not excluded' });
  });

  it.each(['member has been permanently removed from the cluster', 'no space left on device'])(
    'is not "%s" when a warning quotes that from a request',
    (quoted) => {
      const msg = 'failed to parse path into ID';
      expect(reasonOf([JSON.stringify({ level: 'warn', msg, error: `parsing "${quoted}"` })])).toEqual({
        trouble: 'other',
        detail: msg,
      });
    },
  );

  it.each(files)('is read off %s', (file) => {
    const lines = readFileSync(join(samples, file), 'utf8').trimEnd().split('\n');
    const { trouble, detail } = reasonOf(lines);
    expect(trouble).toBe(basename(file).split('.')[0]);
    expect(detail).not.toBe('');
  });

  it('names the port that was taken', () => {
    const line =
      '{"level":"fatal","ts":"2026-11-23T17:17:21.764943Z","msg":"discovery failed","error":"listen tcp 127.0.0.1:23501: bind: address already in use"}';
    expect(reasonOf([line]).detail).toContain('127.0.0.1:23501');
  });

  it('is not that the data is damaged when a peer died', () => {
    const line =
      '{"level":"warn","msg":"lost TCP streaming connection with remote peer","error":"unexpected EOF"}';
    expect(reasonOf([line]).trouble).toBe('other');
  });

  it('is not its version when etcd only failed to update its storage version earlier', () => {
    const line = JSON.stringify({
      level: 'error',
      msg: 'failed to update storage version',
      error: 'cannot create migration plan: version "3.5.0" is not supported',
    });
    expect(reasonOf([line, 'panic: something else']).trouble).toBe('other');
  });

  it('is its version when its log has a request that it does not know', () => {
    expect(reasonOf(['panic: not implemented']).trouble).toBe('version-mismatch');
  });

  it('is its v2 keys when etcd 3.6 refuses them', () => {
    const detail = 'detected disallowed v2 WAL for stage --v2-deprecation=write-only';
    expect(reasonOf([`{"level":"panic","msg":"${detail}"}`])).toEqual({
      trouble: 'v2-keys',
      detail,
    });
  });

  it('is older data when a leader finds a follower ahead of it', () => {
    expect(reasonOf(['panic: need non-empty snapshot', 'goroutine 1 [running]:']).trouble).toBe('data-older');
  });

  it('is a setting when etcd cannot read its retention', () => {
    const line =
      '{"level":"fatal","msg":"discovery failed","error":"error parsing CompactionRetention: time: invalid duration"}';
    expect(reasonOf([line]).trouble).toBe('flag-unknown');
  });

  it.each([
    ['open /n1/data/member/snap/db: permission denied', 'data-refused'],
    ['open /n1/data/member/snap/db: read-only file system', 'data-refused'],
    ['mmap too large', 'memory-refused'],
    ['cannot allocate memory', 'memory-refused'],
    ['open /n1/data/member/snap/db: too many open files', 'other'],
    ['version mismatch', 'data-corrupt'],
  ])('for a database that does not open with "%s" is %s', (error, trouble) => {
    const msg = 'failed to open database';
    const lines = [
      JSON.stringify({ level: 'panic', msg, error }),
      `panic: ${msg}`,
      'go.etcd.io/etcd/server/v3/storage/backend.newBackend()',
    ];
    expect(reasonOf(lines)).toEqual({ trouble, detail: `${msg}: ${error}` });
  });

  it('is not a file when etcd refuses a user', () => {
    const line = '{"level":"error","msg":"failed to apply","error":"auth: permission denied"}';
    expect(reasonOf([line]).trouble).toBe('other');
  });

  it.each(['unknown level "x"', 'unrecognized level: "x"'])('is a setting for %s', (said) => {
    expect(reasonOf([`panic: ${said}`]).trouble).toBe('flag-unknown');
  });

  it('is the panic itself when nobody knows it', () => {
    expect(reasonOf(['{"level":"info","msg":"a"}', 'panic: boom', 'goroutine 1 [running]:'])).toEqual({
      trouble: 'other',
      detail: 'panic: boom',
    });
  });

  it('is the last bad line, else the last line, else nothing', () => {
    const bad = '{"level":"error","msg":"refused","error":"for a reason"}';
    expect(reasonOf([bad, '{"level":"info","msg":"bye"}', '']).detail).toBe('refused: for a reason');
    expect(reasonOf(['{"level":"info","msg":"bye"}']).detail).toBe('bye');
    expect(reasonOf([])).toEqual({ trouble: 'other', detail: '' });
  });
});
