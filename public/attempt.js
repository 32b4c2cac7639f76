// A browser may deny any of its storage, channel, worker or history APIs: by a getter or method that throws, or by a promise that
// rejects. The page uses those that it can do without through these functions.

/**
 * Returns the result of `use`, or undefined if it throws.
 * @template T
 * @param {() => T} use
 * @returns {T | undefined}
 */
export function attempt(use) {
  try {
    return use();
  } catch {
    return undefined;
  }
}

/**
 * Calls `use` at once, and resolves to whether it succeeded. Never rejects.
 * @param {() => unknown} use
 * @returns {Promise<boolean>}
 */
export async function succeeds(use) {
  try {
    await use();
    return true;
  } catch {
    return false;
  }
}

/**
 * Changes the page's URL without following it. Returns false if the browser refuses, as it also does after too many changes.
 * The history entry gets a state, which tells a return to it from a link that is opened afresh.
 * @param {string} url
 * @param {'replaceState' | 'pushState'} [method]
 * @returns {boolean}
 */
export function changeUrl(url, method = 'replaceState') {
  return attempt(() => {
    history[method]({}, '', url);
    return true;
  }) ?? false;
}
