import type { KeyAction } from '../view/subject';

/** The actions that compare a folder with other keys. */
export function useCompareActions(): readonly KeyAction[] {
  return [];
}
