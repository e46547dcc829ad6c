/** Catches files that are dropped anywhere on the site, so that the browser doesn't open them itself. */

export interface DroppedItems {
  readonly files: readonly File[];
  /** The same files as entries, which can also be folders. */
  readonly entries: readonly FileSystemEntry[];
}

export function listenToDrops(onDrop: (dropped: DroppedItems) => void): void {
  document.addEventListener('dragover', (event) => {
    if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault();
  });
  const catchDrop = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;

    event.preventDefault();
    event.stopPropagation();
    onDrop({ files, entries: [...(event.dataTransfer?.items ?? [])].flatMap((item) => item.webkitGetAsEntry() ?? []) });
  };
  // Capturing keeps the editor from inserting the file's text.
  document.addEventListener('drop', catchDrop, { capture: true });
}
