/** Runs in the head of an embedded widget's page. It sends the embedding page its height, and nothing else. */

const theme = new URLSearchParams(location.search).get('theme');
if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;

function sendHeight(): void {
  const height = Math.ceil(document.body.getBoundingClientRect().height);
  parent.postMessage({ type: 'quorate:height', height }, '*');
}

addEventListener('DOMContentLoaded', () => {
  new ResizeObserver(sendHeight).observe(document.body);
  // The embedding page's script may load later than this one.
  addEventListener('message', ({ data }) => data === 'quorate:measure' && sendHeight());
});

// Open links to other pages in a new tab, because a course page does not fit into the frame.
addEventListener('click', ({ target }) => {
  const link = target instanceof Element ? target.closest('a') : null;
  if (link && link.pathname !== location.pathname) link.target = '_blank';
});
