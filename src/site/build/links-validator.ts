import { fileURLToPath } from 'node:url';
import type { StarlightPlugin } from '@astrojs/starlight/types';
import { runnerImport } from 'vite';

type LinksValidator = (options: { readonly exclude: readonly string[] }) => StarlightPlugin;

/**
 * The package ships TypeScript, which Node does not load from `node_modules`. With a plain import, Astro would load
 * the whole configuration again through Vite, and with it much of the simulator.
 */
const { module } = await runnerImport<{ default: LinksValidator }>(
  fileURLToPath(import.meta.resolve('starlight-links-validator')),
);

export const linksValidator = module.default;
