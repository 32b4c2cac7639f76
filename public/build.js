// Keeps an open page from mixing its files with those of a later deployment. The service worker serves each page
// one build; this check covers pages without one, such as plain HTTP, private windows, sandboxed iframes and SCORM packages.

/**
 * Returns the id of the build that this page was loaded from. Not available in a Worker.
 * @returns {string}
 */
export const pageBuild = () => document.documentElement.dataset.build ?? '';

/**
 * Rejects if the site serves another build than `expected`. Call it after fetching a file and before using the file.
 * If the site cannot be reached, nothing newer can have come from it, and the check passes.
 * @param {string} expected
 * @returns {Promise<void>}
 */
export async function requireBuild(expected) {
  const page = await fetch(new URL('index.html', import.meta.url), {cache: 'no-cache', credentials: 'same-origin'})
    .then((response) => response.text(), () => '');
  const served = /<html\s[^>]*data-build=["']?(\w+)/i.exec(page)?.[1] ?? expected;
  if (served !== expected) throw new Error('A newer version of Paxoscope has been published. Reload the page to use it.');
}

/**
 * Resolves to a module that the page imports on demand. Rejects if the site has had another build since the page was loaded.
 * @template T
 * @param {Promise<T>} imported
 * @returns {Promise<T>}
 */
export const fromPageBuild = (imported) => imported.finally(() => requireBuild(pageBuild()));

/**
 * Fetches one of the site's JSON files. Rejects if it cannot be fetched, or if the site serves another build than `expected`.
 * @param {string} file
 * @param {string} expected
 * @returns {Promise<any>}
 */
export const fetchJson = async (file, expected) => JSON.parse(await fetchText(file, expected));

/**
 * The same for a text file.
 * @param {string} file
 * @param {string} expected
 * @returns {Promise<string>}
 */
export async function fetchText(file, expected) {
  const response = await fetch(new URL(file, import.meta.url), {credentials: 'same-origin'});
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}`.trim());
  const content = await response.text();
  await requireBuild(expected);
  return content;
}
