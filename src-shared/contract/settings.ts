import * as v from 'valibot';
import { languages } from '../language';
import { isLoopback } from '../loopback';
import { live, procedure } from './base/procedures';
import { failureValue } from './base/failures';
import { MAX_FIELD } from './contents';

/** The longest IDs are those of columns for JSON fields. */
const columnId = v.pipe(v.string(), v.maxLength(MAX_FIELD));
/** What the user changed of the columns of a list, by their IDs. */
export const columnsLook = v.object({
  shown: v.record(columnId, v.boolean()),
  /** Px. */
  widths: v.record(columnId, v.pipe(v.number(), v.minValue(1), v.maxValue(10_000))),
  sort: v.nullable(v.object({ by: columnId, descending: v.boolean() })),
});
export type ColumnsLook = v.InferOutput<typeof columnsLook>;

/** The next step of the tour for new users; `done` when it is over, or not wanted. */
export const tourStep = v.picklist(['kill', 'start', 'put', 'watch', 'lease', 'done']);
export type TourStep = v.InferOutput<typeof tourStep>;

/** The sizes in which the window can be drawn, in percent. */
export const INTERFACE_SIZES = [90, 100, 110, 125, 150] as const;

/**
 * Whether a text may be the mirror in the settings: an https address, or an http one of this machine; empty for none. It has no
 * password, because an audience's windows get the settings, too.
 */
export function isMirror(text: string): boolean {
  const [, scheme, host = ''] =
    /^(https?):\/\/([\w.-]+|\[[\da-f:]+\])(?::\d{1,5})?(?:\/[^\s?#]*)?$/i.exec(text) ?? [];
  return text === '' || scheme?.toLowerCase() === 'https' || isLoopback(host);
}

export const settingsValues = v.object({
  theme: v.picklist(['system', 'light', 'dark']),
  language: v.picklist(['system', ...languages]),
  /** The zoom of the whole window, in percent. */
  interfaceSize: v.picklist(INTERFACE_SIZES),
  /** Folders or files of the user's own etcds, the preferred one first. */
  etcdPaths: v.array(v.string()),
  /** Where to download etcd from, instead of its project's page; empty for that page. */
  mirror: v.pipe(v.string(), v.check(isMirror)),
  /** How often to ask for the members' status, in milliseconds. */
  refreshMs: v.pipe(v.number(), v.integer(), v.minValue(250), v.maxValue(60_000)),
  /** The columns of each list that the user changed, by its name. */
  columns: v.record(columnId, columnsLook),
  tour: tourStep,
});
export type Settings = v.InferOutput<typeof settingsValues>;

export const settingsState = v.object({
  ...settingsValues.entries,
  /**
   * FILE_SET_ASIDE when the settings were damaged, and the defaults apply. FILE_NEWER when a newer version of the app wrote the settings: the defaults apply at first, and changes last
   * until the app closes. null when changes are saved.
   */
  problem: v.nullable(failureValue),
});
export type SettingsState = v.InferOutput<typeof settingsState>;

const preferences = v.record(v.string(), v.string());
/** What windows remember between starts, such as their layout: texts by name. */
export type Preferences = v.InferOutput<typeof preferences>;

export const settings = {
  watch: live(v.object({}), settingsState),
  /**
   * Changes the given settings, and the columns of the given lists; keeps the rest. Checks them as a whole, and writes them atomically if they can be
   * saved.
   */
  update: procedure.input(v.partial(settingsValues)).output(settingsValues),
  preferences: {
    watch: live(v.object({}), preferences),
    /** Sets a preference, or removes it with null. It applies even if it cannot be saved. */
    set: procedure.input(v.object({ name: v.string(), value: v.nullable(v.string()) })).output(v.void()),
  },
};
