/**
 * Builds the contents of the npm package: the bundled `quorate` command and the portable site, which is a build with
 * placeholders for the base path and other hosting settings.
 */

import { chmodSync, rmSync, writeFileSync } from 'node:fs';
import { build } from 'rolldown';
import { LAB_CLUSTERS } from '#cli/shell/lab-clusters.ts';
import { PORTABLE_ENV, zipSite } from '#site/build/portable.ts';
import { readSite } from '#site/build/site-files.ts';
import { CATALOG_PATH } from '#widgets/study/offline/pack.ts';
import { buildSite } from '../build/build-site.ts';

const FOLDER = 'build/npm';
const OFFLINE_PACK = /^offline\/.*\.bin$/;
const SITE_FOLDER = 'build/portable';

export const PORTABLE_ARCHIVE = `${FOLDER}/site.zip`;

async function bundleCommand(folder: string): Promise<void> {
  await build({
    input: { quorate: 'src/cli/run.ts' },
    platform: 'node',
    transform: { target: 'node26' },
    plugins: [
      {
        name: 'lab-clusters',
        load: {
          filter: { id: /lab-clusters\.ts$/ },
          handler: () => `export const LAB_CLUSTERS = ${JSON.stringify(LAB_CLUSTERS)};`,
        },
      },
    ],
    output: { dir: folder, minify: true },
  });
  chmodSync(`${folder}/quorate.js`, 0o755);
}

export async function buildNpmFiles(): Promise<void> {
  rmSync(FOLDER, { recursive: true, force: true });
  // The log goes to stderr, because scripts read the archive's name from the output of `npm pack`.
  const code = await buildSite({
    args: ['--outDir', SITE_FOLDER],
    env: PORTABLE_ENV,
    stdio: ['ignore', 2, 2],
  });
  if (code !== 0) throw new Error('The site could not be built; see the error above.');
  await bundleCommand(FOLDER);
  // Omit the download bundles for offline use. They depend on the hosting settings and are generated once those are
  // known.
  const files = [...readSite(SITE_FOLDER)].filter(
    ([path]) => path !== CATALOG_PATH && !OFFLINE_PACK.test(path),
  );
  writeFileSync(PORTABLE_ARCHIVE, zipSite(new Map(files)));
  rmSync(SITE_FOLDER, { recursive: true });
}
