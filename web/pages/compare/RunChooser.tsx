/** Chooses the run to compare with: another branch, or the same scenario with another seed or other bugs. */
import { useState, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { MUTATIONS } from '../../../src/mutations/catalog.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, MenuSeparator, Submenu } from '../../browser/ui/Menu.tsx';
import type { Overrides } from '../../protocol/protocol.ts';
import { hasBugsEnabled } from '../../run/bug-toggle.ts';
import { compareWithRerun } from '../../run/compare.ts';
import { update, useStore } from '../../store/store.ts';
import { branchTitle } from '../../text/branches.ts';
import { COMPARE_TEXT } from '../../text/compare.ts';
import { compareWithFix } from '../../panes/violation/compare-with-fix.ts';

export function RunChooser({ place }: { readonly place: number }): ReactElement {
  const { active, branches } = useStore((state) => state.branches);
  const seed = useStore((state) => state.run?.seed ?? '1');
  const hasBug = useStore(hasBugsEnabled);
  const isStudents = useStore(({ run }) => run?.studentCode !== undefined);
  const [problem, setProblem] = useState<string | null>(null);
  const again = async (next: string | null, overrides: Overrides): Promise<void> => {
    setProblem(await compareWithRerun(next, overrides));
  };
  return (
    <>
      <output className="error">{problem}</output>
      <MenuTrigger>
        <Button hasMenu {...(place === -1 && { variant: 'primary' })}>
          {COMPARE_TEXT.choose}
        </Button>
        <Menu title={COMPARE_TEXT.choose}>
          {branches.map(
            (branch, i) =>
              i !== active && (
                <MenuItem
                  key={branch.id}
                  label={branchTitle(i, branch)}
                  isChecked={i === place}
                  onAction={() => update((draft) => void (draft.comparedBranch = branch.id))}
                />
              ),
          )}
          {branches.length > 1 && <MenuSeparator />}
          {hasBug && <MenuItem label={COMPARE_TEXT.theFix(isStudents)} onAction={() => void compareWithFix()} />}
          <MenuItem
            label={COMPARE_TEXT.nextSeed}
            onAction={() =>
              void again(
                Number.isSafeInteger(Number(seed))
                  ? String(Number(seed) + branches.length)
                  : `${seed} ${branches.length}`,
                {},
              )
            }
          />
          <Submenu label={COMPARE_TEXT.withBug}>
            {MUTATIONS.map(({ id, slug }) => (
              <MenuItem
                key={id}
                label={id}
                hint={slug === id ? '' : slug}
                onAction={() => void again(null, { mutations: [id] })}
              />
            ))}
          </Submenu>
        </Menu>
      </MenuTrigger>
    </>
  );
}
