import { options } from 'preact';
import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { WidgetFrame } from '#widgets/ui/frame/WidgetFrame.tsx';
import { htmlIn } from '../../../support/language.ts';

// The server renderer needs this option. In the browser, error boundaries are always on.
Object.assign(options, { errorBoundaries: true });

function Broken(): never {
  throw new Error('no disk');
}

describe('the error boundary', () => {
  it('renders its children when nothing throws', () => {
    const Widget = withErrorBoundary(({ lang }: { lang: 'de' | 'en' }) => <p>{lang}</p>);
    expect(render(<Widget lang="en" />)).toBe('<p>en</p>');
  });

  it('shows an alert in the reader’s language when a widget throws, and offers a restart', () => {
    const Widget = withErrorBoundary(Broken);
    const html = render(<Widget lang="de" />);
    expect(html).toContain('role="alert"');
    expect(html).toContain('Der Rest der Seite funktioniert weiter.');
    expect(html).toContain('no disk');
    expect(html).toContain('Neu starten');
  });

  it('keeps the frame, its question and its menu when only the stage throws', () => {
    const html = htmlIn(
      'en',
      <WidgetFrame id="p" title="T" question="Q?" stage={<Broken />} summary="" onReset={() => {}} />,
    );
    expect(html).toContain('Q?');
    expect(html).toContain('no disk');
    expect(html).toContain('More actions');
  });

  it.each([new Error('no disk'), 'no disk'])('turns %o into a message', (error) => {
    const Widget = withErrorBoundary(() => {
      throw error;
    });
    const html = render(<Widget lang="en" />);
    expect(html).toContain('no disk');
    expect(html).not.toContain('Error: no disk');
  });
});

describe('the language', () => {
  const Word = () => <p>{useLang()}</p>;

  it('reaches every component of an island', () => {
    const Widget = withErrorBoundary(() => <Word />);
    expect(render(<Widget lang="en" />)).toBe('<p>en</p>');
    expect(render(<Widget lang="de" />)).toBe('<p>de</p>');
  });

  it('has no default outside an island', () => {
    expect(() => render(<Word />)).toThrow('No language is set.');
  });
});

describe('the frame', () => {
  const frame = (
    <WidgetFrame
      id="probe"
      title="Titel"
      question="Was passiert?"
      stage={<svg />}
      summary="Nichts."
      isDamaged
    />
  );

  it('is labelled by its title, shows the question first, and puts the summary in a live region', () => {
    const html = htmlIn('de', frame);
    expect(html).toContain('aria-labelledby="probe-title"');
    expect(html.indexOf('Was passiert?')).toBeLessThan(html.indexOf('<svg'));
    expect(html).toMatch(/aria-live="off"[^>]*>Nichts\./);
  });

  it('says that a link was damaged', () => {
    expect(htmlIn('de', frame)).toContain('Es gelten die Standardwerte.');
  });

  it('shows only the buttons that the widget supports', () => {
    expect(htmlIn('de', frame)).not.toContain('<button');
    const html = htmlIn(
      'en',
      <WidgetFrame id="p" title="" question="" stage="" summary="" onReset={() => {}} link={() => ''} />,
    );
    expect(html).toContain('More actions');
    expect(html).not.toContain('sandbox');
  });
});
