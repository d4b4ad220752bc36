"""The witness: at the end of every story with real servers, a cluster that says Ready has to serve.

It shares no code with the operator. Of status it reads only the conditions that it judges; the rest it learns from
the spec, the pods and the servers. story.py hooks it into unittest, check.py has the rules.
"""
