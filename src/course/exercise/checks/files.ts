/** Checks of the size and content of files. */
import { byteLength } from '#simulator/os/files/content.ts';
import { countLines, printableText } from '#simulator/os/files/content-text.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import type { World } from '../exercise.ts';
import { defineCheck } from './define.ts';
import { fileContent } from './hosts.ts';

const contentOf = (world: World, host: string, path: string): string | undefined =>
  fileContent(world, host, normalise(path, '/root'));

const linesOf = (world: World, host: string, path: string): number =>
  countLines(contentOf(world, host, path) ?? '');

export const FILE_CHECKS = {
  'file-lacks': defineCheck({
    parameters: { host: 'host', path: 'text', text: 'text' },
    holds: (world, { host, path, text }) => {
      const content = contentOf(world, host, path);
      return content !== undefined && !printableText(content).includes(text);
    },
    evidence: ['cat'],
    isLocal: true,
  }),
  'file-size': defineCheck({
    parameters: { host: 'host', path: 'text', size: 'size' },
    holds: (world, { host, path, size }) => byteLength(contentOf(world, host, path) ?? '') >= size,
    evidence: ['ls -l'],
    isLocal: true,
  }),
  'file-lines': defineCheck({
    parameters: { host: 'host', path: 'text', count: 'number' },
    holds: (world, { host, path, count }) => linesOf(world, host, path) >= count,
    evidence: ['wc -l'],
    isLocal: true,
  }),
  'file-longer': defineCheck({
    parameters: { host: 'host', path: 'text', than: 'text' },
    holds: (world, { host, path, than }) => linesOf(world, host, path) > linesOf(world, host, than),
    evidence: ['wc -l'],
  }),
  'file-copy': defineCheck({
    parameters: { host: 'host', path: 'text', of: 'text' },
    holds: (world, { host, path, of }) => {
      const content = contentOf(world, host, path);
      return content !== undefined && content === contentOf(world, host, of);
    },
    evidence: ['sha256sum'],
  }),
};
