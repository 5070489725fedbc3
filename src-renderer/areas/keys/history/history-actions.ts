import type { KeyAction } from '../view/subject';

/** The actions on what keys were before. */
export function useHistoryActions(): readonly KeyAction[] {
  return [];
}
