/**
 * The time limits of the browser and release tests. They only end a test that hangs: on a busy machine, pages are
 * late, not wrong. A test that depends on time stops the page's clock instead of setting a shorter limit.
 */

/** The limit of one assertion, action or navigation. */
export const WAIT_LIMIT_MS = 120_000;

/** The limit of a wait inside `toPass`. When it ends, the action is repeated and the test goes on. */
export const RETRY_AFTER_MS = 2000;

/** The limit of a whole test. The longest one builds the site. */
export const TEST_LIMIT_MS = 900_000;
