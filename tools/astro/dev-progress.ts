/** Says what the development server is doing. Astro logs a page only once it is done, and the first one takes long. */
import { relative } from 'node:path';
import type { AstroIntegration } from 'astro';
import type { Plugin } from 'vite';

/** Often enough to show that the server is alive, and so rarely that the edit of one file prints nothing. */
const REPORT_EVERY_MS = 3000;

const FIRST_PAGE_NOTE =
  'Pages are compiled when you first open them. The first one loads the simulator and all labs, which can take a minute.';

/**
 * Returns a function to call for each compiled file. It reports a stretch of work that lasts. A timer could not do
 * that, because compiling keeps the process busy.
 */
export function compileReporter(log: (line: string) => void, now: () => number): (file: string) => void {
  let count = 0;
  let compiledAt = Number.NEGATIVE_INFINITY;
  let reportedAt = 0;
  return (file) => {
    const time = now();
    const startsAnew = time - compiledAt > 2 * REPORT_EVERY_MS;
    count = startsAnew ? 1 : count + 1;
    compiledAt = time;
    if (startsAnew) reportedAt = time;
    if (time - reportedAt < REPORT_EVERY_MS) return;
    reportedAt = time;
    log(`Compiled ${count} files so far, now ${file}`);
  };
}

function progressPlugin(log: (line: string) => void): Plugin {
  const report = compileReporter(log, () => performance.now());
  const opened = new Set<string>();
  return {
    name: 'quorate-dev-progress',
    configureServer({ middlewares }) {
      middlewares.use(({ url = '', headers }, _, next) => {
        const [page = ''] = url.split('?');
        if (headers.accept?.includes('text/html') && !opened.has(page)) {
          opened.add(page);
          log(`Compiling ${page}`);
        }
        next();
      });
    },
    transform: (_, id) => report(relative('.', id.replace(/^\0|\?.*/g, ''))),
  };
}

export function devProgress(): AstroIntegration {
  return {
    name: 'quorate',
    hooks: {
      'astro:config:setup': ({ command, logger, updateConfig }) => {
        if (command === 'dev')
          updateConfig({ vite: { plugins: [progressPlugin((line) => logger.info(line))] } });
      },
      'astro:server:start': ({ logger }) => logger.info(FIRST_PAGE_NOTE),
    },
  };
}
