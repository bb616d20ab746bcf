/** Catches a widget's errors and shows a message with a retry button, so that the rest of the page keeps working. */
import type { ComponentChildren, FunctionComponent } from 'preact';
import { Component } from 'preact';
import type { Lang } from '../../../i18n/language.ts';
import { frameTexts } from './frame-texts.ts';

interface Props {
  readonly lang: Lang;
  readonly children: ComponentChildren;
}

interface State {
  readonly message: string | null;
}

class ErrorBoundary extends Component<Props, State> {
  override state: State = { message: null };

  static override getDerivedStateFromError(error: unknown): State {
    return { message: error instanceof Error ? error.message : String(error) };
  }

  override render() {
    if (this.state.message === null) return this.props.children;
    const text = frameTexts(this.props.lang);
    return (
      <div class="widget-broken" role="alert">
        <p>{text('broken')}</p>
        <p class="widget-broken-detail">{text('brokenDetail', { message: this.state.message })}</p>
        <button type="button" class="button" onClick={() => this.setState({ message: null })}>
          {text('brokenRetry')}
        </button>
      </div>
    );
  }
}

type Prepare<Props> = (props: Props, island: HTMLElement) => Promise<Partial<Props>>;

/**
 * Protects a component, including its own hooks and render function. Every island needs it, and a test checks that:
 * `export default withErrorBoundary(Calculator)`. For `prepare`, see `site/client/island-renderer.ts`.
 */
export function withErrorBoundary<Props extends { lang: Lang }>(
  Widget: FunctionComponent<Props> & { readonly prepare?: Prepare<NoInfer<Props>> },
  prepare: Prepare<Props> | undefined = Widget.prepare,
): FunctionComponent<Props> {
  const Protected = (props: Props) => (
    <ErrorBoundary lang={props.lang}>
      <Widget {...props} />
    </ErrorBoundary>
  );
  return Object.assign(Protected, { prepare });
}
