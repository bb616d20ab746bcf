/** Prepares what the script of a guide's page needs to know. */
import * as z from 'zod/mini';
import { readYaml } from '#course/exercise/read.ts';
import { type Instruction, type Outline, probesOf, stepsOf } from '#course/how-to/outline.ts';
import type { Lang } from '#i18n/language.ts';
import { contentFile } from '../build/content-file.ts';
import { type FormSetup, fieldsOfGuide, formSetup } from './entries/fields.ts';
import type { LoadedGuide } from './files.ts';

const ids = z.optional(z.record(z.string(), z.nullable(z.string())));
const schema = z.record(z.string(), z.object({ check: ids, step: ids }));
const readFormerKeys = contentFile('labs/how-to/former-keys.yaml', (text) =>
  schema.parse(readYaml(text).data),
);

/** The key that each probe and step has now, by the one it had up to 1.0.1. An unlisted guide used its positions. */
export function formerKeysOf(id: string, outline: Outline): FormSetup['formerKeys'] {
  const listed = readFormerKeys()[id];
  const items = { check: probesOf(outline), step: stepsOf(outline) };
  return Object.fromEntries(
    (['check', 'step'] as const).flatMap((kind) =>
      listed
        ? Object.entries(listed[kind] ?? {}).flatMap(([former, now]) =>
            now ? [[`${kind}:${former}`, `${kind}:${now}`]] : [],
          )
        : items[kind].map(({ key }, position) => [`${kind}:${position}`, key]),
    ),
  );
}

/** Leaves out the commands and links, which do not affect the state. */
function skeletonOf(instructions: readonly Instruction[]): readonly Instruction[] {
  return instructions.flatMap((one): readonly Instruction[] => {
    if (one.kind === 'verify') return [{ ...one, probes: skeletonOf(one.probes) }];
    if (one.kind === 'confirm') return [one];
    return 'body' in one ? [{ ...one, body: skeletonOf(one.body) }] : [];
  });
}

export function setupOfGuide(id: string, guide: LoadedGuide, lang: Lang): FormSetup {
  const instructions = skeletonOf(guide.shown);
  const setup = formSetup(fieldsOfGuide(guide, lang), guide.questions);
  const formerKeys = formerKeysOf(id, { instructions });
  const own = { ...setup, id, instructions, about: guide.about ?? [], formerKeys };
  if (!guide.hasPlan) return { ...own, mode: 'incident' };
  // A plan belongs to no incident, so it no longer shares its names.
  const formerNames = Object.fromEntries(Object.entries(setup.sharedKeys).map(([name, key]) => [key, name]));
  return { ...own, mode: 'plan', sharedKeys: {}, formerKeys: { ...formerKeys, ...formerNames } };
}
