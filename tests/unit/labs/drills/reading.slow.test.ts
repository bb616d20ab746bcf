/** The further reading of each cause names the commands of its fix. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { allInstructions } from '#course/how-to/outline.ts';
import { commandsOf } from '#course/script/script.ts';
import { statementsOf } from '#course/web-interface/statements.ts';
import { COURSE, lessonSlug } from '#site/course/course-map.ts';
import { loadGuide } from '#site/how-to/files.ts';
import { playedCommands } from '#site/how-to/play-guide.ts';
import { incidentFor, TICKETS } from './play.ts';

const SLUGS = new Map(
  COURSE.flatMap((module) => module.lessons.map((lesson) => [lesson.id, lessonSlug(module, lesson)])),
);

/**
 * Returns a page's text without front matter, slides and hidden transcript setup, plus the commands that a guide
 * prints.
 */
async function visibleText(id: string, folder: string): Promise<string> {
  const source = readFileSync(`${folder}/${SLUGS.get(id) ?? `how-to/${id}`}.mdx`, 'utf8');
  const lines = [source.replace(/^---.*?\n---|before=\{\[.*?\]\}|<Slide .*?<\/Slide>/gs, '')];
  const { instructions = [], unplayed = [] } = SLUGS.has(id) || id === 'error-messages' ? {} : loadGuide(id);
  for (const { step, prefixes } of allInstructions([...instructions, ...unplayed]).filter(
    ({ kind }) => kind === 'play',
  ))
    lines.push(...(await playedCommands(id, 'en', step, prefixes)).map(({ text }) => text));
  return lines.join('\n');
}

/**
 * Returns a statement's program and subcommands. For a file edit, which any editor can make, returns the setting or
 * else the file.
 */
function subjectOf(statement: string): string | undefined {
  if (/^(sed|echo) /.test(statement)) return /PermitRootLogin|\/etc\/\S+$/.exec(statement)?.[0];
  return /^(pvecm qdevice|\S+)( [a-z][a-z-]+(?= |$))?/.exec(statement)?.[0];
}

describe.each(['content/docs', 'content/docs/en'])('in %s', (folder) => {
  it.each(TICKETS.flatMap(({ drills }) => drills))('%s', async (id) => {
    const { reading, step } = incidentFor(id);
    expect(reading).not.toEqual([]);
    const text = (await Promise.all(reading.map((page) => visibleText(page, folder)))).join('\n');
    const needed = commandsOf(step.solution)
      .flatMap((command) => statementsOf(command.text))
      .map(({ source }) => subjectOf(source.trim()) ?? source);
    expect(needed.filter((subject) => !new RegExp(`(?<!\\w)${subject}\\b`).test(text))).toEqual([]);
  });
});
