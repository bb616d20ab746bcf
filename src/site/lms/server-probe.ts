/** Checks whether the LMS's server can be reached, by requesting the launch page again. */

/** `unknown`: the check has never worked in this launch, so its failure may say nothing about the server. */
export type ServerState = 'reachable' | 'unreachable' | 'unknown';

export type ServerProbe = () => Promise<ServerState>;

const TIME_LIMIT_MS = 10_000;

/** Part of the launch page, but not of a login page or a proxy's error page. */
const LAUNCH_PAGE_MARK = 'data-package-id=';

/** `refused`: an answer with a 4xx status. */
async function request(url: URL): Promise<'served' | 'refused' | 'failed'> {
  try {
    const signal = AbortSignal.timeout(TIME_LIMIT_MS);
    const response = await fetch(url, { cache: 'no-store', redirect: 'manual', signal });
    if (response.status >= 400 && response.status < 500) return 'refused';
    return response.ok && (await response.text()).includes(LAUNCH_PAGE_MARK) ? 'served' : 'failed';
  } catch {
    return 'failed';
  }
}

export function createServerProbe(launchPage: string): ServerProbe {
  let acceptsQuery = false;
  let hasWorked = false;
  let count = 0;
  return async () => {
    // No proxy or service worker has a copy for a new address.
    const unique = new URL(launchPage);
    unique.searchParams.set('check', `${Date.now()}-${count++}`);
    let answer = await request(unique);
    acceptsQuery ||= answer === 'served';
    if (!acceptsQuery) answer = await request(new URL(launchPage));
    if (answer === 'failed') return hasWorked ? 'unreachable' : 'unknown';
    // A refusal also shows that requests get an answer, and in that case the SCORM API reports its own failures.
    hasWorked = true;
    return 'reachable';
  };
}
