/**
 * The file import of "Make an exercise". It validates exercise files and adds them to the trainer's saved exercises, or
 * opens an exported draft.
 */
import { useState } from 'preact/hooks';
import { DRAFT_BYTES_MAX } from '#course/files/draft-file.ts';
import type { ValidationResult } from '#course/make-exercise/validate-file.ts';
import { announced } from '../../ui/announce/announced.ts';
import { Status } from '../../ui/drawings/StatusIcon.tsx';
import { ownExercises } from '../../ui/files/document-store.ts';
import { FileDrop } from '../../ui/files/FileDrop.tsx';
import { readText } from '../../ui/files/read-text.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { exerciseWarningTexts } from '../shared-exercise/link-and-messages.ts';
import { exerciseDraftFile } from './draft.ts';
import { importedDraft, saveExercise } from './saved-exercises.ts';
import { makeExerciseTexts } from './texts.ts';
import { hasPassed, Problems, Validation } from './Validation.tsx';

type FilesModule = typeof import('./files.ts');

interface Outcome {
  readonly name: string;
  readonly result: ValidationResult | 'added' | 'known' | 'renamed';
  readonly warnings?: readonly string[];
}

interface Batch {
  readonly tools: FilesModule;
  readonly names: readonly string[];
  readonly files: readonly string[];
}

/**
 * Saves an imported exercise unless an identical one exists. If its id is taken, it gets a new one, so that nothing
 * is overwritten.
 */
function saveImportedExercise(
  { readStandaloneExercise, uniqueExerciseId, rewriteId }: FilesModule,
  text: string,
): Outcome['result'] {
  const read = readStandaloneExercise(text);
  if ('problem' in read) return { refusal: read };
  const ids = ownExercises.ids();
  const isSame = (id: string) => {
    const saved = readStandaloneExercise(ownExercises.read(id) ?? '');
    return 'file' in saved && JSON.stringify({ ...saved.file, id }) === JSON.stringify({ ...read.file, id });
  };
  if (ids.some(isSame)) return 'known';
  const isTaken = ids.includes(read.file.id);
  const id = isTaken ? uniqueExerciseId(read.file.id, ids) : read.file.id;
  saveExercise(id, isTaken ? rewriteId(text, id) : text);
  return isTaken ? 'renamed' : 'added';
}

async function readFile(file: File, exerciseBytesMax: number) {
  const whole = await readText(file, DRAFT_BYTES_MAX);
  return ('text' in whole && exerciseDraftFile.read(whole.text)) || readText(file, exerciseBytesMax);
}

export function Import() {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const [batch, setBatch] = useState<Batch>();
  const [outcomes, setOutcomes] = useState<readonly Outcome[]>([]);
  const onFiles = async (chosen: readonly File[]) => {
    const tools = await importWithRetry(() => import('./files.ts'));
    const all = await Promise.all(
      chosen.map(async (file) => ({ name: file.name, read: await readFile(file, tools.BYTES_MAX) })),
    );
    for (const { read } of all) if ('draft' in read) importedDraft.value = read;
    const readable = all.flatMap(({ name, read }) => ('text' in read ? [{ name, file: read.text }] : []));
    setOutcomes(
      all.flatMap(({ name, read }) => ('problem' in read ? [{ name, result: { refusal: read } }] : [])),
    );
    setBatch({ tools, names: readable.map(({ name }) => name), files: readable.map(({ file }) => file) });
  };
  const onResult =
    ({ tools, names, files }: Batch) =>
    (checked: ValidationResult, index: number) => {
      const result = hasPassed(checked) ? saveImportedExercise(tools, files[index] ?? '') : checked;
      const found = 'refusal' in checked ? [] : tools.readYaml(files[index] ?? '').warnings();
      const warnings = exerciseWarningTexts(lang, found);
      setOutcomes((before) => [...before, { name: names[index] ?? '', result, warnings }]);
    };
  return (
    <>
      <FileDrop label={text('import')} accept=".yaml,.yml,.json" isMultiple onFiles={onFiles} />
      {batch?.files.length ? <Validation files={batch.files} onResult={onResult(batch)} /> : null}
      <div class="maker-stack maker-notice" {...announced}>
        {outcomes.map(({ name, result, warnings }, index) => (
          <div key={index}>
            <p>
              <Status tone={typeof result === 'string' ? 'healthy' : 'failed'}>
                {text(`import.${typeof result === 'string' ? result : 'refused'}`, { name })}
              </Status>
            </p>
            {typeof result === 'string' ? null : <Problems result={result} />}
            {warnings?.map((warning) => (
              <p key={warning} class="maker-warning">
                {warning}
              </p>
            ))}
          </div>
        ))}
      </div>
    </>
  );
}
