import assert from 'node:assert/strict'
import { isDue, RepeatedRequests } from '../src/index.ts'

describe('repeated requests', () => {
  it('are due at once, then after each interval, until they are deleted', () => {
    const requests = new RepeatedRequests<number, string>()
    assert.equal(requests.deadline(), undefined)
    requests.add(1, 'a')
    assert.ok(isDue(requests.deadline(), 0))
    assert.deepEqual(requests.takeDue(10, 100), [[1, 'a']])
    assert.equal(requests.deadline(), 110)
    assert.deepEqual(requests.takeDue(109, 100), [])
    assert.deepEqual(requests.takeDue(110, 100), [[1, 'a']])
    requests.delete(1)
    assert.equal(requests.deadline(), undefined)
    assert.deepEqual(requests.takeDue(500, 100), [])
  })

  it('do not wait for the interval after a new request or `hurry`', () => {
    const requests = new RepeatedRequests<number, string>()
    requests.add(1, 'a')
    requests.takeDue(0, 100)
    requests.add(2, 'b')
    assert.deepEqual(requests.takeDue(1, 100).flat(), [1, 'a', 2, 'b'])
    requests.hurry()
    assert.equal(requests.takeDue(2, 100).length, 2)
  })
})
