import { COUNTERSIGN_ITEM, KEY_ITEM } from '@shared/session-key';
import { noticePage } from '../base/host/notice-page';
import { texts } from '../base/texts';

export const signInPage = () => noticePage(texts.needsAddress);

export const tooManyCookiesPage = () => noticePage(texts.tooManyCookies);

/** Where the script of `signedInPage` is served. */
export const SIGN_IN_SCRIPT_PATH = '/door.js';

/**
 * Gives the page its key, which its script keeps, and moves on to '/', in place of the address with the token. A
 * redirect would not do: it cannot hand over a key without another address that tells it, and after a link from
 * another site the browser would not send the new cookie. The audience gets no `countersign`.
 */
export function signedInPage(key: string, countersign: string | null): string {
  return noticePage({
    ...texts.opening,
    head: `<meta name="key" content="${key}" data-countersign="${countersign ?? ''}"><script src="${SIGN_IN_SCRIPT_PATH}" defer></script>`,
  });
}

export const signInScript = `sessionStorage.removeItem(${JSON.stringify(KEY_ITEM)});
const { content, dataset: { countersign } } = document.querySelector('meta[name=key]');
if (countersign) localStorage.setItem(${JSON.stringify(COUNTERSIGN_ITEM)}, countersign);
(countersign ? localStorage : sessionStorage).setItem(${JSON.stringify(KEY_ITEM)}, content);
location.replace('/');
`;
