const CONTROLS =
  'button, a[href], summary, label, select, [type=checkbox], [type=radio], [role=button], [role=option]';

/** A text field is no control even inside its label, because a double click there selects a word. */
function findControl({ target }: Event): Element | undefined {
  const element = target instanceof Element ? target.closest(`${CONTROLS}, input, textarea`) : null;
  return element?.matches(CONTROLS) ? element : undefined;
}

/**
 * Makes a double click on a control act once on the whole page. Otherwise, its second press would submit again, or land
 * on whatever the first has put in that place. A button that is meant to be pressed in quick succession, such as Zoom in,
 * has the attribute `data-repeatable`.
 */
export function ignoreSecondClicks(): void {
  let firstControl: Element | undefined;
  const handleMouse = (event: MouseEvent) => {
    const control = findControl(event);
    if (event.detail <= 1) {
      if (event.type === 'mousedown') firstControl = control;
      return;
    }
    if (control === firstControl && (!control || control.hasAttribute('data-repeatable'))) return;
    event.preventDefault();
    event.stopPropagation();
  };
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    addEventListener(type, handleMouse, { capture: true });
}
