"""The campaign `dev/test --life`: every operation after every other, with real OpenBao servers in the sandbox.

Without servers: state.py and operation.py have the values, pairs.py says what has to be played, planner.py chains that
into walks, campaign.py runs them side by side, and results.py keeps the outcomes.

With servers, one process for each walk: player.py plays the files of operations/ in a scene.py. The person of advice.py
does what status asks for, and judge.py has the last word after each step.
"""
