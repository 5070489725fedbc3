import { expect, it } from 'vitest';
import { Trace } from './trace';

it('reads do not end an outage of writes, and a failure counts when its operation was due', () => {
  const trace = new Trace(0);
  trace.writeIsDue(10);
  trace.acknowledged(52, 50, false);
  const sample = { at: 0, writes: 0, failed: 0, latency: { p50: 2000, p99: 2000 } };
  expect(trace.take(150)).toEqual({ samples: [sample], outages: [{ from: 10_000, to: 150_000 }] });
  trace.failed(10, true);
  trace.writeIsDue(160);
  trace.acknowledged(190, 160, true);
  expect(trace.take(250)).toMatchObject({
    samples: [
      { ...sample, failed: 1 },
      { at: 100_000, writes: 1 },
    ],
    outages: [{ from: 10_000, to: 190_000 }],
  });
  expect(trace.take(260)).toEqual({ samples: [], outages: [] });
});
