/** The oldest browsers that have everything the course uses. `tools/check/oldest-browsers.ts` keeps it so. */
export const MINIMUM_BROWSERS = { chrome: '122', firefox: '127', safari: '17.4' };

/**
 * An inline script that shows the outdated-browser notice if required features are missing. It uses only syntax that
 * every browser can parse.
 */
export const BROWSER_CHECK =
  "if(!(window.Map&&Map.groupBy&&Set.prototype.difference))document.getElementById('old-browser').hidden=false";
