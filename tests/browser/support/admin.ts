/** A page object for the English web interface. It checks the layout of each page and dialog. */
import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { button } from './buttons.ts';
import { fill, type InputDevice } from './input-device.ts';

type Name = string | RegExp;
type Role = Parameters<Page['getByRole']>[0];

const FULLY_VISIBLE = { ratio: 0.99 };

export class Admin {
  readonly page: Page;
  readonly input: InputDevice;

  constructor(page: Page, device: InputDevice) {
    this.page = page;
    this.input = device;
  }

  get dialog(): Locator {
    return this.page.getByRole('dialog');
  }

  get tree(): Locator {
    return this.page.getByRole('tree', { name: 'Server View' });
  }

  get tasks(): Locator {
    return this.page.getByRole('grid', { name: 'Tasks', exact: true });
  }

  field(role: Role, name: Name): Locator {
    return this.dialog.getByRole(role, { name, exact: true });
  }

  row(grid: string, name: RegExp): Locator {
    return this.page.getByRole('grid', { name: grid, exact: true }).getByRole('row', { name });
  }

  async scan(state: string, within = '[data-pane="web"]'): Promise<void> {
    await expectNoViolations(this.page, { state, within });
  }

  scanDialog(): Promise<void> {
    return this.scan('a dialog', '[role="dialog"]');
  }

  async openTab(name: Name): Promise<void> {
    const tabs = this.page.getByRole('group', { name: 'Work area' });
    await this.input.press(tabs.getByRole('button', { name }));
  }

  /** Selects an entry of the tree, and a page of its menu. */
  async open(resource: RegExp, name: string): Promise<void> {
    await this.input.press(this.tree.getByRole('treeitem', { name: resource }));
    await this.input.press(this.page.getByRole('tab', { name, exact: true }));
    await expect(this.page.getByRole('tabpanel', { name, exact: true })).toBeVisible();
    await this.expectLayout();
  }

  async expectLayout(): Promise<void> {
    await expect(this.tree).toBeInViewport(FULLY_VISIBLE);
    await expect(this.tasks.getByRole('columnheader', { name: 'Description' })).toBeInViewport(FULLY_VISIBLE);
  }

  async pressInToolbar(toolbar: string, name: string): Promise<void> {
    const tools = this.page.getByRole('toolbar', { name: toolbar, exact: true });
    await this.input.press(button(tools, name));
  }

  async fill(name: Name, text: string): Promise<void> {
    await fill(this.input, this.dialog.getByLabel(name, { exact: true }), text);
  }

  async choose(name: Name, label: string): Promise<void> {
    await this.input.choose(this.field('combobox', name), label);
  }

  async tick(name: Name): Promise<void> {
    await this.input.press(this.field('checkbox', name));
  }

  /** Presses a button of the dialog, which must be in view without scrolling. */
  async submit(name: string): Promise<void> {
    const control = this.field('button', name);
    await expect(control).toBeInViewport(FULLY_VISIBLE);
    await this.input.press(control);
  }

  async expectCommand(line: string): Promise<void> {
    const bar = this.page.getByRole('status').filter({ hasText: 'Same as:' });
    await expect(bar).toContainText(line);
    await expect(bar).toContainText('OK');
  }

  async closeTask(title: string): Promise<void> {
    const viewer = this.page.getByRole('dialog', { name: `Task viewer: ${title}` });
    await expect(viewer.getByRole('log')).toContainText('TASK OK');
    await this.submit('Close');
  }
}
