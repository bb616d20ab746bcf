/**
 * Every download budget. `tests/browser/download-sizes.spec.ts` checks the scripts and requests and prints what it has
 * measured. Most budgets are about a tenth above the size at the time they were set, to catch accidental imports.
 */

/** Kilobytes of JavaScript, each file gzipped. */
export const SCRIPT_KB = {
  'lesson before any widget starts': 41,
  'availability-calculator': 74,
  'plan-a-cluster': 100,
  'vdev-builder': 118,
  'vdev-expansion': 119,
  'tour, scrolled to its end': 149,
  'practice round': 150,
  // Less than one page with the simulator.
  'all families of picture questions': 200,
  'landing page after a click': 328,
  'terminal before the first command': 459,
  'terminal with xterm.js': 553,
  'lab before the first command': 516,
  'first task of "Build a cluster"': 635,
  // The prepared step is data, and comes on top.
  'demo at the failover': 547,
} as const;

/** Kilobytes of gzipped JavaScript and CSS that opening the web interface adds to the sandbox. */
export const WEB_INTERFACE_KB = { own: 77, withSharedCode: 97 } as const;

/** Requests for pages, style sheets and scripts before the first command. */
export const REQUESTS = { terminal: 37, lab: 51, buildACluster: 64 } as const;

/** Kilobytes of a lesson's gzipped HTML, CSS and JavaScript before any interaction. The benchmark `lessons` reports them. */
export const WHOLE_LESSON_KB = 120;

/** Megabytes of the offline copy in one language. `tests/release/offline.spec.ts` checks them. */
export const OFFLINE_COPY_MB = 6;
