/** Passes commands from a lesson's Run buttons to the page's first terminal, and queues them until it has loaded. */

export interface RunRequest {
  readonly host: string;
  readonly line: string;
  /** The line whose Run button was pressed. */
  readonly source: HTMLElement;
  readonly takesFocus: boolean;
}

type Receiver = (request: RunRequest) => void;

const waiting: RunRequest[] = [];
const receivers = new Map<string, Receiver>();

function firstTerminalName(): string | undefined {
  return document.querySelector<HTMLElement>('[data-terminal]')?.dataset.terminal;
}

/**
 * Sends a command to the page's first terminal, or queues it until that has loaded. Returns false if the page has no
 * terminal.
 */
export function sendToTerminal(request: RunRequest): boolean {
  const name = firstTerminalName();
  if (name === undefined) return false;
  // A terminal in a closed "In depth" section can neither load nor dock.
  document.querySelector('[data-terminal]')?.closest('details')?.setAttribute('open', '');
  const receiver = receivers.get(name);
  if (receiver) receiver(request);
  else {
    waiting.push(request);
    // A terminal loads only once it is visible. This attribute makes the CSS move it into the viewport.
    document.querySelector('[data-terminal]')?.toggleAttribute('data-requested', true);
  }
  return true;
}

/** Delivers this terminal's requests, queued ones first. Returns a function that stops the delivery. */
export function subscribeToRunRequests(name: string, receive: Receiver): () => void {
  receivers.set(name, receive);
  if (firstTerminalName() === name) {
    for (const request of waiting.splice(0)) receive(request);
    document.querySelector('[data-terminal]')?.removeAttribute('data-requested');
  }
  return () => {
    if (receivers.get(name) === receive) receivers.delete(name);
  };
}
