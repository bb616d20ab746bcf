import { globSync, readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import type { SessionSpec } from '#site/sessions/play-session.ts';

function sessionsIn(text: string): SessionSpec[] {
  return [...text.matchAll(/<Session\b([\s\S]*?)\/>\s*$/gm)].map(([, attributes = '']) => {
    const props = [
      ...attributes.matchAll(/\b(start|stage|before|lines)=(?:("[^"]*")|\{(\[[\s\S]*?\])\}(?=\s))/g),
    ];
    return runInNewContext(`({${props.map(([, name, word, list]) => `${name}: ${word ?? list}`)}})`);
  });
}

/** Every page with Run buttons: its transcripts, and its commands that run on the demo's cluster. */
export const LESSONS = globSync('**/*.mdx', { cwd: 'content/docs' })
  .sort()
  .map((file) => {
    const text = readFileSync(`content/docs/${file}`, 'utf8');
    const slug = file.replaceAll('\\', '/').replace('.mdx', '');
    return {
      slug,
      lang: slug.startsWith('en/') ? ('en' as const) : ('de' as const),
      sessions: sessionsIn(text),
      demoCommands: [...text.matchAll(/<Command on="(\w+)" line="([^"]*)" demo="([^"]*)"/g)],
    };
  })
  .filter(({ sessions, demoCommands }) => sessions.length + demoCommands.length > 0);
