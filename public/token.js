// The secret that `paxoscope open` and `paxoscope watch --tls` put into the page's URL, and require for what they serve.
import {attempt, changeUrl} from './attempt.js';

const kTokenKey = 'paxoscope-token';

/**
 * Returns the token, or '' if there is none. It moves from the page's URL to the tab's storage, so that a reload keeps it and a
 * copied link does not contain it.
 * @returns {string}
 */
export function takeToken() {
  const token = new URLSearchParams(location.search).get('token');
  if (!token) return attempt(() => sessionStorage.getItem(kTokenKey)) || '';
  attempt(() => sessionStorage.setItem(kTokenKey, token));
  changeUrl(location.pathname + location.hash);
  return token;
}
