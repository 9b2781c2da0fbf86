/** The generated signatures are complete. `test/repo/tidy/files.spec.ts` checks that they are current. */
import assert from 'node:assert/strict'
import { posix } from 'node:path'
import { parseDeclarationFile } from '@quorate/tools/signatures/declaration-file'
import { specifiersWithPage } from '@quorate/tools/signatures/pages'
import { read } from './markdown.ts'

describe('the signatures', () => {
  for (const specifier of specifiersWithPage()) {
    it(`show exactly the values that ${specifier} exports`, async function () {
      this.timeout(60_000)
      const page = read(`docs/reference/signatures/${posix.basename(specifier)}.md`)
      const [values = ''] = page.split('\n## Types')
      const shown = [...values.matchAll(/^### (\w+)$/gm)].map(([, name]) => name)
      assert.deepEqual(shown.sort(), Object.keys(await import(specifier)).sort())
    })
  }

  it('keep a union whole whose members have comments', () => {
    const union = `type Notice =
/** One. */
{
    a: string;
}
/**
 * Two;
 * type Hidden = 1;
 */
 | undefined;
`
    const { declarations } = parseDeclarationFile(`/** The file. */\n/** Own. */\nexport ${union}`)
    assert.deepEqual([...declarations], [['Notice', `/** Own. */\n${union}`]])
  })

  it('keep the overloads of a function together', () => {
    const { declarations, exports } = parseDeclarationFile(
      'export declare function f(): void;\n/** Second. */\nexport declare function f(a: 1): void;\n',
    )
    assert.equal(
      declarations.get('f'),
      'function f(): void;\n/** Second. */\nfunction f(a: 1): void;\n',
    )
    assert.deepEqual([...exports.keys()], ['f'])
  })

  it('fail on a statement that the generator cannot read', () => {
    assert.throws(() => parseDeclarationFile('export default 1;\n'), /cannot read/)
  })
})
