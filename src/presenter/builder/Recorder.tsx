/** Turns a run from the sandbox into a demo slide. */
import { useEffect, useState } from 'preact/hooks';
import { partInAddress, writePart } from '#widgets/ui/frame/address.ts';
import { parseFragment, readPart, trimPunctuation } from '#widgets/ui/frame/fragment.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { LIMITS } from '../custom/deck.ts';
import { TaskStatus } from '../custom/TaskStatus.tsx';
import { useDemoTask } from '../custom/useDemoTask.ts';
import type { Props } from './context.ts';
import { newSlideId, withSlide } from './edit.ts';
import { TextInput } from './fields.tsx';

const PART = 'deck-builder';
const SECONDS_PER_STEP = 30;
const LINK_LENGTH_MAX = 210_000;

/** Returns the encoded run that the sandbox's menu passed in the URL fragment, if any. */
export function runFromUrl(): string | undefined {
  const part = partInAddress(PART);
  return part.kind === 'fields' ? part.fields.run : undefined;
}

/** Extracts the encoded run from a workbench's share link. Returns an empty string if there is none. */
export function runInLink(link: string): string {
  const fragment = parseFragment(trimPunctuation(link.replace(/\s/g, '').replace(/^[^#]*/, '')));
  const runs = [...fragment.parts.keys()].map((name) => {
    const part = readPart(fragment, name);
    return part.kind === 'fields' ? part.fields.run : undefined;
  });
  return runs.find(Boolean) ?? '';
}

export function Recorder({ editing: { lang, text, change, select } }: Props) {
  const task = useDemoTask();
  const [link, setLink] = useState('');
  const [problem, setProblem] = useState('');
  const record = (run: string) =>
    task.run(
      ({ recordDemo }) => recordDemo(run, lang),
      (demo) => {
        if (typeof demo === 'string') return setProblem(demo);
        let id = '';
        const isAdded = change((deck) => {
          id = newSlideId(deck);
          const seconds = Math.min(LIMITS.seconds, demo.steps.length * SECONDS_PER_STEP);
          return withSlide(deck, { ...demo, kind: 'demo', id, title: text('kind.demo'), notes: '', seconds });
        });
        if (!isAdded) return undefined;
        writePart(PART, null);
        return select(id);
      },
    );
  useEffect(() => {
    const run = runFromUrl();
    if (run !== undefined) record(run);
  }, []);
  return (
    <form
      class="builder-form"
      onSubmit={(event) => {
        event.preventDefault();
        record(runInLink(link));
      }}
    >
      <ol class="builder-howto">
        <li>{text('record.first')}</li>
        <li>{text('record.second')}</li>
        <li>{text('record.third')}</li>
      </ol>
      <p>
        <a class="button button-primary" href={pagePath(lang, 'sandbox')}>
          {text('record.open')}
        </a>
      </p>
      <TextInput
        label={text('record.link')}
        hint={text('record.linkHint')}
        value={link}
        maxLength={LINK_LENGTH_MAX}
        onChange={setLink}
      />
      <p>
        <button type="submit" class="button">
          {text('record.fromLink')}
        </button>
      </p>
      <TaskStatus text={text} task={task}>
        {problem}
      </TaskStatus>
    </form>
  );
}
