import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Moment } from '@shared/contract/moments';
import { writeRecording } from '../../src-main/timeline/files/recording-file';
import { e2eHost, launch } from '../support/app/app';
import { TestHome } from '../support/app/home';
import { openArea } from '../support/views/area';
import { framesWhile } from './frames';
import { pause } from './load';
import { print } from './measure';

const [LANES, SPANS] = [9, 100_000];
const FROM = 1.7e15;
/** Microseconds. */
const TERM = 1e6;

/** Measures the frames while the wheel zooms through nine lanes of 100,000 spans, from all of them to one and back; the floor is the same page at rest. */
export async function timeline(): Promise<void> {
  const home = await TestHome.make();
  await record(join(home.data, 'recordings'));
  const { page } = await launch(home);
  try {
    const began = performance.now();
    await openArea(page, 'Replay');
    await page.getByText('900,000 events').waitFor({ timeout: 120_000 });
    print({ name: `timeline.open.${e2eHost}`, value: performance.now() - began, unit: 'ms' });
    const still = await framesWhile(page, () => pause(3000));
    const zooming = await framesWhile(page, () =>
      page.getByRole('slider').evaluate(async (canvas) => {
        for (let frame = 0; frame < 720; frame++) {
          canvas.dispatchEvent(
            new WheelEvent('wheel', { clientX: 600, deltaY: frame % 240 < 120 ? -30 : 30 }),
          );
          await new Promise(requestAnimationFrame);
        }
      }),
    );
    for (const figure of ['p95', 'max'] as const)
      print({
        name: `timeline.frames.${figure}.${e2eHost}`,
        value: zooming[figure],
        unit: 'ms',
        floor: still[figure],
      });
  } finally {
    await home.dispose();
  }
}

/** The nodes lead in turn, each for one term. */
async function record(folder: string): Promise<void> {
  const moments = Array.from({ length: LANES * SPANS }, (_, index): Moment => {
    const [term, lane] = [Math.floor(index / LANES), index % LANES];
    const role = term % LANES === lane ? 'leader' : 'follower';
    return {
      at: FROM + term * TERM,
      node: `n${lane + 1}`,
      what: { kind: 'became', role, term: String(term) },
      line: null,
    };
  });
  await mkdir(folder, { recursive: true });
  const head = {
    recording: 'bench',
    origin: { kind: 'local' as const },
    from: FROM,
    to: FROM + SPANS * TERM,
  };
  await writeRecording(join(folder, 'bench.quorate'), { head, moments, samples: [], outages: [], lines: [] });
}
