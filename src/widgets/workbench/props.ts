/** The props that an activity (lesson, lab, demo, sandbox) passes to the workbench. */

import type { ComponentChildren } from 'preact';
import type { DemoLayout } from '#course/demo/plan.ts';
import type { ClusterView } from './picture/view.ts';
import type { ClusterScene } from './scene/page-scenes.ts';
import type { DiscardTopic } from './scene/work-guard.ts';
import type { Phase } from './timeline/phases.ts';

export type PictureView = 'cluster' | 'pool';
/** The view that a workbench shows: the cluster picture, the ZFS pool, or (`web`) the first node's web interface. */
export type WorkbenchView = PictureView | 'web';

export type WorkbenchPane = 'cluster' | 'terminal';

export interface Stage {
  /** What is large: the picture, or the terminal or web interface, with the picture (`both`) or without it. */
  readonly layout: DemoLayout;
  readonly picture: ComponentChildren;
  /** Puts the picture above the terminal, because it is too wide to stand beside it. */
  readonly isStacked?: boolean;
}

export interface WorkbenchProps {
  /** The scene's name on this page, and the id of the root element. */
  readonly name: string;
  /** The simulated cluster to operate. The caller must load it with `wake()`. */
  readonly scene: ClusterScene;
  /** Terminal tabs to show until the simulator has loaded. */
  readonly hosts: readonly string[];
  readonly title: string;
  readonly layout: 'page' | 'embedded' | 'dock' | 'slide';
  readonly back?: { readonly href: string; readonly label: string };
  /** Makes the toolbar replace the site's header, and moves the clock's controls into a menu. */
  readonly isGuided?: boolean;
  readonly taskPane?: ComponentChildren;
  /** The view to show. The workbench switches to it whenever the value changes. */
  readonly view?: WorkbenchView;
  /** The pane that the task needs. A phone switches to it, and in Click mode only `terminal` opens the terminal. */
  readonly pane?: WorkbenchPane;
  /** Change this value to show `pane` again after the learner has switched away. */
  readonly paneKey?: number;
  /**
   * Shows the switch between clicking and typing, and opens in the learner's saved mode. The demo handles both
   * itself.
   */
  readonly offersInputMode?: boolean;
  /** Hides counters, explanations and timeline labels that would answer an open question. */
  readonly conceal?: boolean;
  /** Replaces the cluster picture, and hides the pool view and the states in the terminal's tabs. */
  readonly picture?: ComponentChildren;
  /** The cluster picture computed at build time, shown until the simulator has loaded. */
  readonly firstPicture?: ClusterView | undefined;
  /** Transforms the cluster picture's view model before it is drawn. Must be memoized. */
  readonly adaptPicture?: (view: ClusterView) => ClusterView;
  /** Selects the phases shown on the timeline's strip. By default, all are shown. */
  readonly selectPhases?: (phases: readonly Phase[]) => readonly Phase[];
  /**
   * Disables undo, reset, the timeline and reporting a difference from real Proxmox VE, so that the run cannot be
   * reverted or exported.
   */
  readonly isFinal?: boolean;
  readonly canFault?: boolean;
  /** Offers older Proxmox VE releases in the menu. */
  readonly canBeOlder?: boolean;
  /** Patterns for the lines of the latest command's output that the terminal keeps in view. */
  readonly highlight?: readonly RegExp[];
  /**
   * Whether the lines matched by `highlight` are also marked. Default: true. Turn it off where a mark would give away
   * an answer.
   */
  readonly marksHighlight?: boolean;
  /** Patterns for the rows and log lines to mark in the web interface. */
  readonly webHighlight?: readonly RegExp[];
  /** The index of the first entry of `world.output` that the terminal shows. */
  readonly outputFrom?: number;
  /** The same for the web interface's command bar, if it differs. */
  readonly requestsFrom?: number | undefined;
  readonly hidesBanner?: boolean;
  /** Returns a URL that restores the current run. */
  readonly link?: (() => string) | undefined;
  /** Handles the menu's Reset entry. By default, the scene is reset. */
  readonly onReset?: () => void;
  /** Replaces the label of the menu's Reset entry, and the wording of its question. */
  readonly resetAs?: { readonly label: string; readonly topic: DiscardTopic };
  /** Adds a close button. */
  readonly onClose?: () => void;
  /** Additional menu entries. */
  readonly menu?: ComponentChildren | ((close: () => void) => ComponentChildren);
  /** Set if the caller runs the clock while typed commands execute. The workbench then does not do so itself. */
  readonly ownsClock?: boolean;
  /** Set if a script runs the clock. Hides the play and undo buttons. */
  readonly isScripted?: boolean;
  /** The demo's caption and controls. */
  readonly player?: ComponentChildren;
  /** Set while the demo's script has control. The stage replaces the cluster pane, the timeline and the clock. */
  readonly stage?: Stage | undefined;
  /** Tells the cluster's clock apart from the player's time. */
  readonly clockLabel?: string | undefined;
  /** Additional switches for the toolbar. */
  readonly choices?: ComponentChildren;
  /** Makes the workbench cover the page. Used with `player`, which has its own full-screen button. */
  readonly isFullSize?: boolean | undefined;
}
