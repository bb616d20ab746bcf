/**
 * The setup page of a talk: choose the deck, enter the presenter's details, run the pre-flight checks and open the
 * windows.
 */

import lists from 'virtual:exercise-demo-lists';
import { useId, useLayoutEffect, useState } from 'preact/hooks';
import { planOfDeck } from '#course/demo/plan.ts';
import { saveTalkInputMode, talkInputMode } from '#widgets/activities/demo/demo-input-mode.ts';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import '#widgets/ui/controls/fields.css';
import { clockText } from '#i18n/duration.ts';
import type { Texts } from '#i18n/texts.ts';
import { CopyControls } from '#widgets/study/offline/CopyControls.tsx';
import { useOffline } from '#widgets/study/offline/useOffline.ts';
import { LinkButton } from '#widgets/ui/controls/Button.tsx';
import { Select } from '#widgets/ui/controls/Select.tsx';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { ownRoot } from '#widgets/ui/frame/public-address.ts';
import { useModule } from '#widgets/ui/frame/useModule.ts';
import type { InputMode } from '#widgets/workbench/input-mode.ts';
import { checkPublicUrl } from '../audience/audience-address.ts';
import { useCustomDecks } from '../custom/useCustomDecks.ts';
import { toDeckChoice } from '../slides.ts';
import type { View } from '../talk/place-slides.ts';
import { ChecklistItem } from './ChecklistItem.tsx';
import './preparation.css';
import { DetailFields } from '../details/DetailFields.tsx';
import { NO_PRESENTER, storedPresenter } from '../details/stored-details.ts';
import { PowerPointButton } from '../powerpoint/PowerPointButton.tsx';
import type { Format } from '../talk/state.ts';
import { type PresenterText, presenterTexts } from '../texts.ts';
import type { DryRunStatus } from './dry-run-demo.ts';

interface Props {
  /** The URLs of the webinar, the talk's deck and the deck with the slides of all modules. */
  readonly pages: { readonly webinar: string; readonly talk: string; readonly modules: string };
  readonly modules: readonly { readonly id: string; readonly title: string; readonly part: string }[];
  /** The planned seconds of each built-in deck. */
  readonly lengths: Readonly<Record<string, number>>;
}

interface PreflightProps {
  readonly text: Texts<PresenterText>;
}

function DemoPreflight({
  text,
  form,
  deck,
}: PreflightProps & { readonly form: InputMode; readonly deck: string }) {
  const lang = useLang();
  const [dryRun, setDryRun] = useState<DryRunStatus | undefined>(undefined);
  const startDryRun = async () => {
    const { dryRunDemo } = await importWithRetry(() => import('./dry-run-demo.ts'));
    await dryRunDemo(lang, form, planOfDeck(deck, lists), setDryRun);
  };
  const sentence = () => {
    if (!dryRun) return text('prep.demo.open');
    if (dryRun.kind === 'failed') return text('prep.demo.no', { title: dryRun.title });
    const { step, steps } = dryRun;
    return text(dryRun.kind === 'passed' ? 'prep.demo.yes' : 'prep.demo.running', { step, steps });
  };
  const mark = dryRun?.kind === 'passed' ? 'yes' : dryRun?.kind === 'failed' ? 'no' : 'open';
  return (
    <ChecklistItem text={text} mark={mark}>
      <span role="status">{sentence()}</span>{' '}
      {mark === 'yes' ? null : (
        <button type="button" class="button" disabled={dryRun?.kind === 'running'} onClick={startDryRun}>
          {text('prep.demo.try')}
        </button>
      )}
    </ChecklistItem>
  );
}

function OfflinePreflight({ text }: PreflightProps) {
  const lang = useLang();
  const copy = useOffline()(lang);
  const isImpossible = copy.status === 'insecure' || copy.status === 'unsupported';
  const isSaved = copy.status === 'saved' || copy.status === 'outdated';
  return (
    <ChecklistItem text={text} mark={isSaved ? 'yes' : isImpossible ? 'no' : 'open'}>
      <CopyControls of={lang} copy={copy} isSecondary />
    </ChecklistItem>
  );
}

const loadDeckPreflight = () => import('../custom/DeckPreflight.tsx');

function Preparation({ pages, modules, lengths }: Props) {
  const lang = useLang();
  const text = presenterTexts(lang);
  const id = useId();
  const [choice, setChoice] = useState('webinar');
  const ownDecks = useCustomDecks(text('choice.own'));
  const [format, setFormat] = useState<Format>('16:9');
  const [form, setForm] = useState<InputMode>('type');
  const [presenter, setPresenter] = useState(NO_PRESENTER);
  const [root, setRoot] = useState<string>();
  const [missing, setMissing] = useState<readonly ('windows' | 'awake')[]>([]);
  // Load the saved values before the user can type, or they would overwrite the input.
  useLayoutEffect(() => {
    setPresenter(storedPresenter());
    setRoot(ownRoot());
    setForm(talkInputMode());
    setChoice(toDeckChoice(new URLSearchParams(location.search).get('deck') ?? 'webinar'));
    const has = { windows: 'BroadcastChannel' in window, awake: 'wakeLock' in navigator };
    setMissing((['windows', 'awake'] as const).filter((ability) => !has[ability]));
  }, []);
  const isTalk = choice === 'talk' || choice === 'short';
  const deck = choice === 'webinar' ? pages.webinar : isTalk ? pages.talk : pages.modules;
  const timed = (value: string, deck: string) => ({
    value,
    label: text('choice.length', { deck, length: clockText((lengths[value] ?? 0) * 1000) }),
  });
  const own = useModule(loadDeckPreflight, choice === 'own');
  const address = root ? checkPublicUrl(presenter.address, root, lang) : undefined;
  const isModule = modules.some((module) => module.id === choice);
  const urlOf = (view: View) =>
    `${deck}?view=${view}&${choice === 'own' ? ownDecks.query : `deck=${choice}`}&format=${format}`;
  const link = (view: View, name: PresenterText) => (
    <LinkButton isPrimary={view === 'speaker'} href={urlOf(view)} target="_blank" rel="noopener">
      {text(name)}
    </LinkButton>
  );
  return (
    <section class="prep not-content" aria-label={text('prep.title')}>
      <Select
        id={id}
        label={text('prep.deck')}
        options={[
          timed('webinar', text('choice.webinar')),
          timed('talk', text('choice.talk')),
          timed('short', text('choice.short')),
          { value: 'workshop', label: text('choice.workshop') },
          { value: 'module', label: text('choice.module') },
          ...ownDecks.options,
        ]}
        value={choice === 'own' ? ownDecks.value : isModule ? 'module' : choice}
        onChange={(value) =>
          setChoice(value === 'module' ? (modules[0]?.id ?? '') : ownDecks.choose(value) ? 'own' : value)
        }
      />
      {isModule ? (
        <Select
          id={`${id}-module`}
          label={text('prep.module')}
          options={modules.map((module) => ({ ...timed(module.id, module.title), group: module.part }))}
          value={choice}
          onChange={setChoice}
        />
      ) : null}
      <Select
        id={`${id}-format`}
        label={text('prep.format')}
        options={[
          { value: '16:9', label: text('prep.format.wide') },
          { value: '4:3', label: text('prep.format.high') },
        ]}
        value={format}
        onChange={setFormat}
      />
      <Select<InputMode>
        id={`${id}-form`}
        label={text('prep.form')}
        options={[
          { value: 'type', label: text('prep.form.type') },
          { value: 'click', label: text('prep.form.click') },
        ]}
        value={form}
        onChange={(chosen) => {
          setForm(chosen);
          saveTalkInputMode(chosen);
        }}
      />
      <div class="prep-details">
        <DetailFields
          presenter={presenter}
          deckLook={choice === 'own' ? ownDecks.look : {}}
          onChange={(changed) => setPresenter((current) => ({ ...current, ...changed }))}
        />
      </div>
      <p class="prep-go">
        {link('speaker', 'prep.speaker')} {link('audience', 'prep.audience')} {link('solo', 'prep.solo')}{' '}
        {link('print', 'print.open')}{' '}
        {choice === 'own' ? (
          <LinkButton href={`${pagePath(lang, 'presenter/builder')}?${ownDecks.query}`}>
            {text('prep.builder')}
          </LinkButton>
        ) : null}
        <PowerPointButton
          printView={urlOf('print')}
          deck={choice === 'own' ? ownDecks.name : choice}
          presenter={presenter}
        />
      </p>
      <h2>{text('prep.checks')}</h2>
      <ul class="prep-checks">
        {address ? (
          <ChecklistItem text={text} mark={address.mark}>
            {address.sentence}
          </ChecklistItem>
        ) : null}
        {missing.map((ability) => (
          <ChecklistItem key={ability} text={text} mark="no">
            {text(`prep.${ability}.no`)}
          </ChecklistItem>
        ))}
        {own && choice === 'own' ? <own.DeckPreflight key={ownDecks.id} id={ownDecks.id} /> : null}
        <DemoPreflight key={`${form} ${choice}`} text={text} form={form} deck={choice} />
        <OfflinePreflight text={text} />
      </ul>
    </section>
  );
}

export default withErrorBoundary(Preparation);
