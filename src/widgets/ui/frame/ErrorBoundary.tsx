/** Catches a widget's errors and shows a message with a retry button, so that the rest of the page keeps working. */
import type { FunctionComponent } from 'preact';
import { Component } from 'preact';
import type { Lang } from '#i18n/language.ts';
import { frameTexts } from './frame-texts.ts';
import { LangContext, useLang } from './lang.ts';

interface State {
  readonly message: string | null;
}

function ErrorMessage({ message, onRetry }: { readonly message: string; readonly onRetry: () => void }) {
  const text = frameTexts(useLang());
  return (
    <div class="widget-broken" role="alert">
      <p>{text('broken')}</p>
      <p class="widget-broken-detail">{text('brokenDetail', { message })}</p>
      <button type="button" class="button" onClick={onRetry}>
        {text('brokenRetry')}
      </button>
    </div>
  );
}

export class ErrorBoundary extends Component<object, State> {
  override state: State = { message: null };

  static override getDerivedStateFromError(error: unknown): State {
    return { message: error instanceof Error ? error.message : String(error) };
  }

  override render() {
    const { message } = this.state;
    if (message === null) return this.props.children;
    return <ErrorMessage message={message} onRetry={() => this.setState({ message: null })} />;
  }
}

/** The props of an island: those of its component, and its language. */
type IslandProps<Props> = Props & { readonly lang: Lang };

type Prepare<Props> = (props: IslandProps<Props>, island: HTMLElement) => Promise<Partial<Props>>;

/**
 * Makes a component the root of an island: provides the `lang` prop to `useLang`, and protects the component, including
 * its own hooks and render function. Every island needs it, and a test checks that:
 * `export default withErrorBoundary(Calculator)`. For `prepare`, see `site/client/island-renderer.ts`.
 */
export function withErrorBoundary<Props extends object>(
  Widget: FunctionComponent<Props> & { readonly prepare?: Prepare<NoInfer<Props>> },
  prepare: Prepare<Props> | undefined = Widget.prepare,
): FunctionComponent<IslandProps<Props>> {
  const Protected = (props: IslandProps<Props>) => (
    <LangContext.Provider value={props.lang}>
      <ErrorBoundary>
        <Widget {...props} />
      </ErrorBoundary>
    </LangContext.Provider>
  );
  return Object.assign(Protected, { prepare });
}
