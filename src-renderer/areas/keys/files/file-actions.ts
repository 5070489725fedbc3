import type { KeyAction } from '../view/subject';

/** Export and import. */
export function useFileActions(): readonly KeyAction[] {
  return [];
}
