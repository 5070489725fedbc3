import { memberUrl } from '@shared/contract/membership';
import * as v from 'valibot';

/** The URLs in a text, each once; null unless it has some and all are valid. */
export function peerUrlsIn(text: string): string[] | null {
  const urls = text.split(/[\s,]+/).flatMap((url) => (url === '' ? [] : url.replace(/\/$/, '')));
  return urls.length > 0 && urls.every((url) => v.is(memberUrl, url)) ? [...new Set(urls)] : null;
}
