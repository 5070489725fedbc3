import type { Page } from 'playwright-core';
import { button, type Screen, seen } from './screens';
import { openArea } from './views/area';

/** Waits until a presented drill is ready for the step with that title. */
export async function untilNext(page: Page, title: string): Promise<void> {
  await button(page, `Next: ${title}`)
    .and(page.locator(':not([aria-busy="true"])'))
    .waitFor({ timeout: 90_000 });
}

/** The talk "Kill the leader" from its start to its report, and its recording. Leaves no cluster. */
export const drillScreens: readonly Screen[] = [
  {
    name: 'replay-empty',
    show: async ({ page }) => {
      await openArea(page, 'Replay');
      await seen(page, 'Replay a failover');
    },
  },
  {
    name: 'drills',
    show: async ({ page }) => {
      await openArea(page, 'Drills');
      await seen(page, 'A healthy cluster');
    },
  },
  {
    name: 'drill-yaml',
    show: async ({ page }) => {
      await page.getByRole('radio', { name: 'YAML' }).click();
      await page.getByRole('textbox', { name: 'YAML of the drill' }).waitFor();
    },
  },
  {
    name: 'present',
    show: async ({ page }) => {
      await button(page, 'Present step by step').click();
      await untilNext(page, 'Kill the leader');
      // A window that fills the screen cannot be given another size.
      await page.evaluate(() => document.fullscreenElement && document.exitFullscreen());
    },
  },
  {
    name: 'present-killed',
    show: async ({ page }) => {
      await page.keyboard.press('ArrowRight');
      await untilNext(page, 'Start the old leader again');
    },
  },
  {
    name: 'present-result',
    show: async ({ page }) => {
      await page.keyboard.press('PageDown');
      await untilNext(page, 'Check the promises');
      await page.keyboard.press('ArrowRight');
      await page.getByText('Every promise held').waitFor({ timeout: 90_000 });
    },
  },
  {
    name: 'drill-report',
    show: async ({ page }) => {
      await button(page, 'Open the report').click();
      await page.getByRole('table', { name: 'Changes of leader' }).waitFor();
    },
  },
  {
    name: 'drill-timeline',
    show: async ({ page }) => {
      await button(page, 'Timeline').click();
      await button(page, 'Zoom to this story').click();
    },
  },
  {
    name: 'replay',
    show: async ({ page }) => {
      await button(page, 'Save recording').click();
      await seen(page, 'Recording saved');
      await button(page, 'Timeline').click();
      await button(page, 'Close and delete its cluster').click();
      await button(page, 'Present step by step').waitFor();
      await openArea(page, 'Replay');
      await button(page, 'Zoom to this story').click();
      await page.getByRole('listitem').filter({ hasText: 'became the leader' }).getByRole('button').click();
      await page
        .getByText(/was deleted/)
        .first()
        .waitFor({ state: 'detached' });
    },
  },
  {
    name: 'replay-logs',
    show: async ({ page }) => {
      await page.getByRole('radio', { name: 'Log lines' }).click();
      await page.getByRole('option', { selected: true }).waitFor();
    },
  },
];
