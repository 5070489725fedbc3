import { visibleText } from './visible-text';

/** Somebody else's text for the inside of a line of Markdown. It becomes neither markup nor a command to a terminal. */
export function inMarkdown(text: string): string {
  return visibleText(text.replace(/\p{Cc}/gu, ' ')).replace(/[\\|<[`*_~]|&(?=#?\w+;)/g, '\\$&');
}
