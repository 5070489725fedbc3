import { beforeEach } from 'vitest';
import { forgetClosedScreens, readScreens } from './last-screen';

/* A timeout says only what was not there. So a failed test also reports what the windows showed. */

beforeEach(({ onTestFailed }) => {
  forgetClosedScreens();
  onTestFailed(async ({ task }) => {
    const shown = (await readScreens()).map((text) => ({
      name: 'Screen',
      message: `The window shows: ${text}`,
    }));
    task.result?.errors?.push(...shown);
  });
});
